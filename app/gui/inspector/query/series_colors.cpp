#include "gui/inspector/query/series_colors.h"

#include "gui/kit/theme/theme.h"
#include "gui/views/topology/state_painting.h"

#include <algorithm>

namespace halab::app {

namespace {

/// Returns true if `series`, as stored in `node`, can have been scraped by `server`.
bool canComeFrom(const AnswerSeries& series, const QString& expression, const std::string& server,
    const std::string& node, const lab::Snapshot& snapshot)
{
    const auto hasLabel = [&](const auto& label) {
        return series.label(QString::fromStdString(label.first)).toStdString() == label.second ||
            expression.contains(
                QString::fromStdString(label.first + "=\"" + label.second + '"')); // a store may remove the label
    };
    return server == node || std::ranges::any_of(snapshot.links, [&](const lab::LinkView& link) {
        return link.layer == lab::LinkLayer::Write && link.from == server && link.to == node &&
            std::ranges::all_of(link.externalLabels, hasLabel);
    });
}

} // namespace

QList<QColor> serverColorsOf(const QueryAnswer& answer, const QString& node, const lab::SnapshotPtr& snapshot)
{
    if (!snapshot)
        return {};
    QList<QColor> out;
    for (const auto& series : answer.series) {
        QList<QColor> candidates;
        int serverIndex = 0;
        for (const auto& server : snapshot->nodes) {
            if (server.kind != lab::NodeKind::Prometheus)
                continue;
            if (canComeFrom(series, answer.question.expression, server.name, node.toStdString(), *snapshot))
                candidates << serverColor(serverIndex);
            ++serverIndex;
        }
        const auto color = candidates.size() == 1 ? candidates.first() : Theme::instance().colors().text;
        if (out.contains(color))
            return {};
        out << color;
    }
    return out;
}

} // namespace halab::app
