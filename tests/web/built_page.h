#pragma once

// What web/build.sh has made: in build/web, or in the folder HALAB_WEB.

#include <QDateTime>
#include <QDirIterator>
#include <QFileInfo>
#include <QString>

namespace halab::test {

inline QString builtForBrowsers(const QString& file)
{
    const auto folder = qEnvironmentVariable("HALAB_WEB", qEnvironmentVariable("HALAB_SOURCE_DIR") + "/build/web");
    const QFileInfo found(folder + "/" + file);
    return found.exists() ? found.absoluteFilePath() : QString();
}

/// Why the page cannot be tested, or null. A page of earlier sources would pass, and prove nothing about today's.
inline const char* whatThePageLacks()
{
    const auto page = builtForBrowsers("page/index.html");
    if (page.isEmpty())
        return "there is no page for browsers";
    if (qEnvironmentVariableIsSet("HALAB_WEB"))
        return nullptr;
    const auto built = QFileInfo(page).lastModified();
    for (const char* folder : {"/app", "/engine", "/web", "/labs", "/conf", "/resources"}) {
        QDirIterator files(
            qEnvironmentVariable("HALAB_SOURCE_DIR") + folder, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext())
            if (files.nextFileInfo().lastModified() > built)
                return "there is no page for browsers that is as new as the sources";
    }
    return nullptr;
}

} // namespace halab::test
