#pragma once

// Lints all nodes of a lab together, including unsent edits. Uses no shared state, because it runs on a worker thread
// while the user types.

#include "exercise/lint_finding.h"
#include "exercise/node_state.h"
#include "gui/inspector/configuration/findings.h"
#include "gui/inspector/configuration/node_config_draft.h"

#include <QList>
#include <QMap>
#include <QString>

#include <string>
#include <utility>
#include <vector>

namespace halab::app {

/// A node's flags and files as they are in the editor.
struct EditedNode {
    QString name;
    lab::NodeKind kind = lab::NodeKind::Prometheus;
    QList<FlagText> flags;
    QMap<QString, QString> files; ///< File contents by path.

    bool operator==(const EditedNode&) const = default;
};

/// Identifies a file by node name and path.
using NodeFileKey = std::pair<QString, QString>;
using FindingsByNodeFile = QMap<NodeFileKey, QList<EditorFinding>>;

/// Returns the lint findings for each file. The rest of the lab is read from `labFolder`. If there are `filters`,
/// returns only findings that match one of them.
FindingsByNodeFile lintEditedNodes(
    const std::string& labFolder, const QList<EditedNode>& nodes, const std::vector<lab::LintFilter>& filters = {});
/// Lints the nodes and returns the findings in the form that the guide shows, including those about flags.
std::vector<lab::LintFinding> lintForGuide(const std::string& labFolder, const QList<EditedNode>& nodes);

} // namespace halab::app
