#pragma once

// An in-memory copy of the user's Prometheus and Alertmanager deployment files, with the parsed deployment and its lint
// findings. Repairs change only this copy. Only FilePatch writes the originals.

#include "common/output/file_patch.h"
#include "convert/cluster.h"
#include "deploy/sources/source.h"
#include "lint/coverage.h"
#include "lint/finding.h"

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
    /// Reads `paths` and the files they refer to, such as rules, templates and Compose mounts. References outside the
    /// common folder of `paths` are not followed. Parse errors include the file and line.
    static Result<OwnFiles> read(const QStringList& paths);
    const std::vector<std::string>& openedPaths() const { return m_openedPaths; }

    /// Loads the generated lab files of a cluster that was built in HA Lab.
    static Result<OwnFiles> fromLabFiles(std::map<std::string, std::string> files);
    /// Returns true if these are the generated lab files of a cluster built in HA Lab, rather than the user's
    /// deployment files.
    bool isLab() const { return m_isLab; }

    /// Serializes the files loaded by read(), so that they survive a reload of the browser tab.
    QCborMap toCbor() const;
    static Result<OwnFiles> fromCbor(const QCborMap& record);

    /// Returns the file contents, keyed by path relative to folder().
    const std::map<std::string, std::string>& texts() const { return m_texts; }
    /// Returns what a patch needs to restore the bytes of these files.
    OriginalFiles originals() const;
    const QString& folder() const { return m_folder; }
    /// Returns a display title based on the name of the opened file or folder, such as "compose.yaml".
    QString title() const { return m_title; }

    const deploy::DeploymentInput& input() const { return m_input; }
    const deploy::Deployment& deployment() const { return m_input.deployment; }
    const std::vector<lint::CheckFinding>& findings() const { return m_findings; }
    lint::CheckCoverage coverage() const { return lint::coverageOf(m_input); }

    /// Applies a finding's repair to the in-memory text, then parses and lints everything again.
    Status applyRepair(const lint::CheckFinding& finding);
    /// Returns a copy in which these files have other texts, parsed and linted again.
    Result<OwnFiles> withTexts(const std::map<std::string, std::string>& changed) const;
    /// Generates the lab files for the cluster that these files describe.
    Result<convert::ClusterFiles> cluster() const;

private:
    /// Parses m_texts and lints the result.
    Status analyze();
    Status analyzeLab();

    QString m_folder, m_title;
    std::vector<std::string> m_openedPaths; ///< The absolute paths that read() was given.
    bool m_isLab = false;
    std::map<std::string, std::string> m_texts;
    std::map<std::string, std::string> m_encoded; ///< See OriginalFiles.
    /// m_unread lists the files that exist but weren't read. m_alone lists the files that were opened individually,
    /// without their folder. See deploy::InputFiles.
    std::set<std::string> m_unread, m_alone;
    deploy::DeploymentInput m_input;
    std::vector<lint::CheckFinding> m_findings;
};

/// Returns the folder of the lab that `path` names, or an empty string. `path` can be the lab's folder or its lab.yaml.
QString labFolderOf(const QString& path);

/// Describes what dropping `paths` would do, such as "Open compose.yaml and 3 more". Returns an empty string if they
/// can't be opened. Called during a drag, so it only examines file names.
QString dropHintText(const QStringList& paths);

/// Formats the counts as "2 Prometheus, 3 Alertmanagers".
QString serverCountsText(int prometheus, int alertmanagers);

} // namespace halab::app
