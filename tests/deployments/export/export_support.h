#pragma once

// Helpers for the export tests: reading and exporting labs, comparing texts and writing files.

#include "convert/lab_folder.h"
#include "deploy/sources/source.h"
#include "deploy/upstream_releases.h"
#include "export/target.h"
#include "host/world.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTest>

#include <algorithm>
#include <map>
#include <string>

namespace halab::test {

inline QString sourceFolder() { return qEnvironmentVariable("HALAB_SOURCE_DIR", QDir::currentPath()); }

/// Returns the folder with other people's schemas and charts, which are not part of the repository.
inline QString schemaFolder() { return qEnvironmentVariable("HALAB_SCHEMAS", sourceFolder() + "/../shared/schemas"); }

inline Result<deploy::Deployment> readLabDeployment(const std::string& name)
{
    const auto machine = makeMachineHost();
    return convert::readLabFolder(machine->host().disk(), sourceFolder().toStdString() + "/labs/" + name);
}

inline Result<exports::ExportResult> exportLab(
    const std::string& name, const char* target, const exports::ExportOptions& answers = {})
{
    const auto deployment = readLabDeployment(name);
    HALAB_TRY(deployment);
    return exports::exportDeployment(*deployment, *exports::findExportTarget(target), answers);
}

/// Returns options that move a deployment to the newest images. Debian has none.
inline exports::ExportOptions newestReleases(std::string_view target)
{
    exports::ExportOptions out;
    if (target != "debian")
        out.releases = {.prometheus = deploy::recommendedRelease(deploy::ServerKind::Prometheus).version,
            .alertmanager = deploy::recommendedRelease(deploy::ServerKind::Alertmanager).version};
    return out;
}

/// File contents by relative path.
using FileTextsByPath = std::map<std::string, std::string>;

inline FileTextsByPath textsOf(const exports::ExportResult& exported)
{
    FileTextsByPath out;
    for (const auto& file : exported.files)
        out[file.path] = deploy::textOf(file.lines);
    return out;
}

/// Describes the first line that differs, or returns an empty array if the texts are equal.
inline QByteArray firstDifference(const std::string& expected, const std::string& actual)
{
    const auto expectedLines = QByteArray::fromStdString(expected).split('\n');
    const auto actualLines = QByteArray::fromStdString(actual).split('\n');
    for (qsizetype i = 0; i < std::max(expectedLines.size(), actualLines.size()); ++i)
        if (expectedLines.value(i, "(end)") != actualLines.value(i, "(end)"))
            return "line " + QByteArray::number(i + 1) + "\nexpected: " + expectedLines.value(i, "(end)") +
                "\nactual:   " + actualLines.value(i, "(end)");
    return {};
}

/// Writes the files below `folder`. Files that start with "#!" are made executable.
inline void writeTexts(const FileTextsByPath& texts, const QDir& folder)
{
    for (const auto& [name, text] : texts) {
        const auto path = folder.filePath(QString::fromStdString(name));
        QDir().mkpath(QFileInfo(path).path());
        QFile file(path);
        QVERIFY2(file.open(QIODevice::WriteOnly), qPrintable(path));
        file.write(QByteArray::fromStdString(text));
        if (text.starts_with("#!"))
            file.setPermissions(file.permissions() | QFile::ExeOwner | QFile::ExeUser);
    }
}

} // namespace halab::test
