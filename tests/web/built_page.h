#pragma once

// Locates the output of web/build.sh, which is in build/web or in the directory HALAB_WEB.

#include <QDateTime>
#include <QDirIterator>
#include <QFileInfo>
#include <QString>

namespace halab::test {

/// Returns the absolute path of `file` in the web build, or an empty string if it does not exist.
inline QString webBuildPath(const QString& file)
{
    const auto folder = qEnvironmentVariable("HALAB_WEB", qEnvironmentVariable("HALAB_SOURCE_DIR") + "/build/web");
    const QFileInfo found(folder + "/" + file);
    return found.exists() ? found.absoluteFilePath() : QString();
}

/// Returns the reason to skip tests of the web build, or nullptr if they can run. The build must exist and must not be
/// older than the sources, because a stale build proves nothing about the current code. The age is not checked if
/// HALAB_WEB is set.
inline const char* webBuildSkipReason()
{
    const auto page = webBuildPath("page/index.html");
    if (page.isEmpty())
        return "there is no page for browsers";
    if (qEnvironmentVariableIsSet("HALAB_WEB"))
        return nullptr;
    const auto buildTime = QFileInfo(page).lastModified();
    for (const char* folder : {"/app", "/engine", "/web", "/labs", "/conf", "/resources"}) {
        QDirIterator files(
            qEnvironmentVariable("HALAB_SOURCE_DIR") + folder, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext())
            if (files.nextFileInfo().lastModified() > buildTime)
                return "there is no page for browsers that is as new as the sources";
    }
    return nullptr;
}

} // namespace halab::test
