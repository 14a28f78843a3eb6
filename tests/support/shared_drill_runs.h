#pragma once

// Lets the test classes of one run of test.sh share the drills of labs. Dozens of classes solve the whole course, and
// each would otherwise spend half of that time on the same drills.

#include "lab/runner/lab_drill_cache.h"

#include <QFile>
#include <QSaveFile>

#include <memory>
#include <utility>

namespace halab::test {

/// Stores each run as a file, so that other processes find it.
class FolderRunCache final : public drill::RunCache {
public:
    explicit FolderRunCache(QString folder)
        : m_folder(std::move(folder))
    {
    }

    std::optional<std::string> find(const std::string& key) const override
    {
        QFile file(pathOf(key));
        return file.open(QIODevice::ReadOnly) ? std::optional(file.readAll().toStdString()) : std::nullopt;
    }

    void store(const std::string& key, const std::string& run) override
    {
        QSaveFile file(pathOf(key));
        if (file.open(QIODevice::WriteOnly) && file.write(QByteArray::fromStdString(run)) >= 0)
            file.commit();
    }

private:
    QString pathOf(const std::string& key) const { return m_folder + u'/' + QString::fromStdString(key); }

    QString m_folder;
};

/// Shares the runs through the folder in HALAB_DRILL_RUNS, if that is set. A class that watches a drill in real time
/// must not call this, because a cached drill is over sooner.
inline void shareDrillRuns()
{
    if (const auto folder = qEnvironmentVariable("HALAB_DRILL_RUNS"); !folder.isEmpty())
        halab::lab::setLabDrillCache(std::make_shared<FolderRunCache>(folder));
}

} // namespace halab::test
