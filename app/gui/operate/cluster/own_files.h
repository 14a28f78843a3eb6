#pragma once

// Files of the user that say how Prometheus and Alertmanager are run. They are read once, and never written: what is
// mended is mended here.

#include "analysis/cluster/cluster.h"
#include "check/coverage.h"
#include "check/finding.h"
#include "deploy/sources/source.h"

#include <QString>
#include <QStringList>

#include <map>
#include <set>
#include <string>
#include <vector>

class QCborMap;

namespace halab::app {

class OwnFiles {
public:
    /// What was named, and of a file also what it names itself: rules, templates, what a compose file mounts. Nothing
    /// is read that does not lie in the folder of the file. The error is a parser's, with file and line, where there is
    /// one.
    static Result<OwnFiles> read(const QStringList& paths);

    /// A cluster that was built here: the files of its lab folder.
    static Result<OwnFiles> ofLab(std::map<std::string, std::string> files);
    bool isLab() const { return m_isLab; }

    /// Of what read() has read, for a tab that is loaded again.
    QCborMap toRecord() const;
    static Result<OwnFiles> fromRecord(const QCborMap& record);

    const std::map<std::string, std::string>& texts() const { return m_texts; } ///< by their names below folder()
    const QString& folder() const { return m_folder; }
    QString title() const { return m_title; } ///< "compose.yaml", or the folder's name

    const deploy::Reading& reading() const { return m_reading; }
    const deploy::Deployment& deployment() const { return m_reading.deployment; }
    const std::vector<deploy::lint::Finding>& findings() const { return m_findings; }
    deploy::lint::Coverage coverage() const { return deploy::lint::coverageOf(m_reading); }

    /// Does a finding's repair to the text here, and looks at all again.
    Status mend(const deploy::lint::Finding& finding);
    /// The cluster that the files describe.
    Result<deploy::ClusterFiles> cluster() const;

private:
    Status look();
    Status lookAtLab();

    QString m_folder, m_title;
    bool m_isLab = false;
    std::map<std::string, std::string> m_texts;
    std::set<std::string> m_unread, m_alone; ///< see deploy::Files
    deploy::Reading m_reading;
    std::vector<deploy::lint::Finding> m_findings;
};

/// The folder of a lab that a path names, if it is one: the folder itself, or lab.yaml in it. Else empty.
QString labFolderOf(const QString& path);

/// What would be opened, in a few words: "compose.yaml and 3 files beside it". Empty: none of it can be a cluster.
/// Asked while somebody drags files, so it looks at names and little else.
QString openableText(const QStringList& paths);

/// "2 Prometheus, 3 Alertmanagers"
QString countedText(int prometheus, int alertmanagers);

} // namespace halab::app
