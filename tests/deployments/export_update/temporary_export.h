#pragma once

// A temporary export, with the steps that its owner and `halab export` take.

#include "base/text.h"
#include "common/output/export_update.h"
#include "convert/design_deployment.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <map>
#include <string>

namespace halab::test {

class TemporaryExport {
public:
    using Files = std::map<std::string, std::string>;

    std::string path() const { return m_folder.filePath("export").toStdString(); }
    QString pathOf(const std::string& file) const { return QString::fromStdString(path() + '/' + file); }

    /// An empty `target` keeps that of the folder.
    Result<app::SavedExport> write(const app::ExportInput& input, const std::string& target = {},
        app::ConflictChoice onConflict = app::ConflictChoice::Undecided, const exports::ExportOptions& options = {})
    {
        auto prepared = app::prepareExport(input, exports::findExportTarget(target), options, {path(), onConflict});
        HALAB_TRY(prepared);
        lastResult = prepared->exported;
        return app::saveExport(*prepared, app::planExport(*prepared, path()));
    }

    /// Does what `halab export FOLDER --replace` does.
    Result<app::SavedExport> writeItself(const std::string& target = {},
        app::ConflictChoice onConflict = app::ConflictChoice::Undecided, const exports::ExportOptions& options = {})
    {
        const auto own = readDeployment();
        HALAB_TRY(own);
        return write(
            {.deployment = *own, .name = "export", .project = path(), .opened = *own}, target, onConflict, options);
    }

    Result<deploy::Deployment> readDeployment() const
    {
        return app::openExportFolder(path()).and_then(&app::ExportFolder::readDeployment);
    }

    Files readAll() const
    {
        Files out;
        const QDir root(pathOf({}));
        for (QDirIterator walk(root.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); walk.hasNext();)
            if (QFile file(walk.next()); file.open(QIODevice::ReadOnly))
                out[root.relativeFilePath(file.fileName()).toStdString()] = file.readAll().toStdString();
        return out;
    }

    /// Returns the files that git would commit.
    Files readCommitted() const
    {
        Files out = readAll();
        std::erase_if(out, [](const auto& file) {
            return file.first.starts_with("secrets/") || file.first.starts_with(".halab-backup/");
        });
        return out;
    }

    /// Returns the YAML files that get deployed.
    Files readConfigurations() const
    {
        Files out = readCommitted();
        std::erase_if(out, [](const auto& file) {
            return file.first.starts_with("tests/") || file.first.starts_with('.') ||
                (!file.first.ends_with(".yml") && !file.first.ends_with(".yaml"));
        });
        return out;
    }

    void put(const std::string& file, const std::string& bytes) const
    {
        QDir().mkpath(QFileInfo(pathOf(file)).path());
        if (QFile out(pathOf(file));
            !out.open(QIODevice::WriteOnly) || out.write(bytes.data(), qint64(bytes.size())) < 0)
            qFatal("%s cannot be written", file.c_str());
    }

    /// Replaces `old` in each deployed YAML file, as the owner does for all machines.
    void replace(const std::string& old, const std::string& replacement) const
    {
        for (auto [file, text] : readConfigurations()) {
            replaceAll(text, old, replacement);
            put(file, text);
        }
    }

    bool deploys(const std::string& text) const
    {
        return std::ranges::any_of(readConfigurations(), [&](const auto& file) { return file.second.contains(text); });
    }

    /// Leaves what a clone with core.autocrlf has if git ignores the attributes.
    void turnIntoClone() const
    {
        for (const char* ignored : {"secrets", ".halab-backup"})
            QDir(pathOf(ignored)).removeRecursively();
        for (auto [file, text] : readAll()) {
            replaceAll(text, "\r\n", "\n");
            replaceAll(text, "\n", "\r\n");
            put(file, text);
        }
    }

    exports::ExportResult lastResult;

private:
    QTemporaryDir m_folder;
};

inline app::ExportInput inputOf(const lab::ClusterDesign& design, const std::string& name = "design")
{
    return {.deployment = convert::makeDesignDeployment(design, "/lab"), .name = name};
}

} // namespace halab::test

/// Verifies a Result, and shows its error.
#define VERIFY_RESULT(expression)                                                                                      \
    do {                                                                                                               \
        const auto verified = (expression);                                                                            \
        QVERIFY2(verified, verified ? "" : verified.error().toString().c_str());                                       \
    } while (false)
