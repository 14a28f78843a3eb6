#pragma once

// What the linter says about all nodes of a lab together, with what is written for them. Pure: it is asked beside the
// window's thread, while somebody types.

#include "exercise/lint_finding.h"
#include "exercise/node_state.h"
#include "gui/inspector/configuration/draft.h"
#include "gui/inspector/configuration/findings.h"

#include <QList>
#include <QMap>
#include <QString>

#include <string>
#include <utility>
#include <vector>

namespace halab::app {

struct WrittenNode {
    QString name;
    lab::NodeKind kind = lab::NodeKind::Prometheus;
    QList<FlagText> flags;
    QMap<QString, QString> files; ///< by path

    bool operator==(const WrittenNode&) const = default;
};

/// A node's file.
using WrittenFile = std::pair<QString, QString>; // node, path
using LintedFiles = QMap<WrittenFile, QList<Finding>>;

/// `labFolder` tells the nodes' environment. With `wishes`, only what one of them asks for.
LintedFiles lint(
    const std::string& labFolder, const QList<WrittenNode>& nodes, const std::vector<lab::LintWish>& wishes = {});
/// The same with what is about flags, as the guide tells it.
std::vector<lab::LintFinding> lintForGuide(const std::string& labFolder, const QList<WrittenNode>& nodes);

} // namespace halab::app
