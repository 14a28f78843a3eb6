#include "cli/cluster_text.h"

#include "base/i18n.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "cluster/picture/columns.h"
#include "common/demo/scene_card.h"
#include "common/node_state/state_texts.h"
#include "common/plain_text.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>

namespace halab::app {

namespace {

constexpr int clusterIndent = 2, busWidth = 6;
constexpr std::size_t stateRowsMax = 3, drawnNodesPerColumnMax = 4;

QString sceneCardText(const SceneCard& card, const NodeCardState* state)
{
    if (!card.textWithoutLinks.isEmpty())
        return card.textWithoutLinks;
    if (!card.secondTopic.isEmpty())
        return QStringLiteral("%1, %2; %3, %4")
            .arg(card.topics.last(), card.state.text, card.secondTopic, card.secondState.text);
    if (card.count < 0)
        return card.topics.isEmpty() ? card.state.text : card.topics.last() + QStringLiteral(", ") + card.state.text;
    const auto count = QString::number(card.count) + u' ' + card.state.text;
    QStringList parts{count};
    for (const auto& label : card.notifications)
        parts << label.text;
    if (card.count == 1 && state != nullptr && state->phone && !state->phone->recentNotifications.empty())
        parts << StateText::notificationSender(state->phone->recentNotifications.front());
    return parts.join(QStringLiteral(", "));
}

std::string inColour(const std::string& text, const QString& colorName, bool hasColour)
{
    const std::string sequence = hasColour ? ansiColourOf(colorName) : "";
    return sequence.empty() ? text : sequence + text + "\033[0m";
}

struct DrawnNode {
    std::string name;
    NodeText text;
    bool hasLinkFromLeft = false, hasLinkToRight = false;
};

struct DrawnColumn {
    std::vector<DrawnNode> nodes;
    int width = 0, widthMin = 0;
};

/// Draws a cluster as columns of nodes. One branching line joins the linked nodes of two neighbouring columns.
class ClusterDrawing {
public:
    ClusterDrawing(const lab::Snapshot& snapshot, const TopologyState& state)
        : m_snapshot(snapshot)
    {
        std::map<std::size_t, DrawnColumn> byIndex;
        for (const auto& node : snapshot.nodes)
            if (node.kind != lab::NodeKind::Kubernetes)
                byIndex[pictureColumnOf(snapshot, node)].nodes.push_back({node.name, describeNode(node, state)});
        for (auto& [index, column] : byIndex) {
            for (const auto& node : column.nodes) {
                m_columnOf[node.name] = m_columns.size();
                column.widthMin = std::max(column.widthMin, displayWidth(node.text.name.toStdString()));
                column.width = std::max({column.width, column.widthMin, displayWidth(node.text.text.toStdString())});
            }
            m_columns.push_back(std::move(column));
        }
    }

    /// Returns std::nullopt if the cluster needs a table.
    std::optional<std::vector<std::string>> draw(int columns, bool hasColour)
    {
        if (!findLinks() || !shrinkTo(columns))
            return std::nullopt;
        std::size_t rowsPerNode = 0, nodesMax = 0;
        for (const auto& column : m_columns) {
            nodesMax = std::max(nodesMax, column.nodes.size());
            for (const auto& node : column.nodes)
                rowsPerNode = std::max(rowsPerNode, wrapText(node.text.text.toStdString(), column.width).size() + 2);
        }
        if (rowsPerNode > stateRowsMax + 2 || nodesMax > drawnNodesPerColumnMax || nodesMax == 0)
            return std::nullopt;
        std::vector<std::string> rows(nodesMax * rowsPerNode - 1, std::string(clusterIndent, ' '));
        for (std::size_t y = 0; y < rows.size(); ++y) {
            for (std::size_t x = 0; x < m_columns.size(); ++x) {
                rows[y] += cell(m_columns[x], y / rowsPerNode, y % rowsPerNode, rowsPerNode, hasColour);
                rows[y] += x + 1 < m_columns.size() ? bus(x, y, rowsPerNode) : "";
            }
            rows[y].erase(rows[y].find_last_not_of(' ') + 1);
        }
        return rows;
    }

    std::vector<std::string> table(int columns, bool hasColour) const
    {
        int nameWidth = 0;
        for (const auto& column : m_columns)
            nameWidth = std::max(nameWidth, column.widthMin + 2);
        std::vector<std::string> rows;
        for (const auto& column : m_columns) {
            for (const auto& node : column.nodes) {
                auto row = std::string(clusterIndent, ' ') + padText(node.text.name.toStdString(), nameWidth) +
                    inColour(node.text.text.toStdString(), node.text.colorName, hasColour);
                if (const auto receivers = receiversOf(node.name); !receivers.empty())
                    row += "  ─▶ " + sanitizeLine(joined(receivers, ", ")).toStdString();
                std::ranges::move(wrapText(row, columns, clusterIndent + nameWidth), std::back_inserter(rows));
            }
        }
        return rows;
    }

private:
    /// Returns the nodes to which `node` sends alerts, notifications or samples.
    std::set<std::string> receiversOf(const std::string& node) const
    {
        std::set<std::string> out;
        for (const auto& link : m_snapshot.links) {
            const bool isScrape = link.layer == lab::LinkLayer::Scrape;
            const auto &from = isScrape ? link.to : link.from, &to = isScrape ? link.from : link.to;
            if (from != node || link.layer == lab::LinkLayer::Gossip || link.wrongPort != 0 || !m_columnOf.contains(to))
                continue;
            if (!isScrape || m_columnOf.at(from) < m_columnOf.at(to)) // servers that scrape each other get no line
                out.insert(to);
        }
        return out;
    }

    /// Marks the linked nodes. Returns false unless all linked nodes of a column send to the same nodes of the next.
    bool findLinks()
    {
        for (std::size_t x = 0; x < m_columns.size(); ++x) {
            std::set<std::string> common;
            for (auto& node : m_columns[x].nodes) {
                const auto receivers = receiversOf(node.name);
                node.hasLinkToRight = !receivers.empty();
                if (node.hasLinkToRight && !common.empty() && receivers != common)
                    return false;
                common.insert(receivers.begin(), receivers.end());
            }
            if (std::ranges::any_of(common, [&](const std::string& name) { return m_columnOf.at(name) != x + 1; }))
                return false;
            for (const auto& name : common)
                std::ranges::find(m_columns[x + 1].nodes, name, &DrawnNode::name)->hasLinkFromLeft = true;
        }
        return true;
    }

    bool shrinkTo(int columns)
    {
        int excess = clusterIndent - busWidth - columns;
        for (const auto& column : m_columns)
            excess += column.width + busWidth;
        for (; excess > 0; --excess) {
            const auto widest = std::ranges::max_element(m_columns, {},
                [](const DrawnColumn& column) { return column.width > column.widthMin ? column.width : 0; });
            if (widest->width <= widest->widthMin)
                return false;
            --widest->width;
        }
        return true;
    }

    std::string gossipText(const std::string& upper, const std::string& lower) const
    {
        for (const auto& link : m_snapshot.links)
            if (link.layer == lab::LinkLayer::Gossip && !link.areNotPeers &&
                std::minmax(link.from, link.to) == std::minmax(upper, lower))
                return link.cut ? "  ✕ " + I18n::tr("cut", "a link") : "  ┆ gossip";
        return {};
    }

    std::string cell(
        const DrawnColumn& column, std::size_t index, std::size_t row, std::size_t rowsPerNode, bool hasColour) const
    {
        if (index >= column.nodes.size())
            return padText({}, column.width);
        const auto& node = column.nodes[index];
        if (row == 0) {
            auto name = node.text.name.toStdString();
            for (int x = displayWidth(name), end = x; x < column.width; ++x)
                name += node.hasLinkToRight && x > end ? "─" : " ";
            return name;
        }
        if (row + 1 == rowsPerNode && index + 1 < column.nodes.size())
            return padText(elideText(gossipText(node.name, column.nodes[index + 1].name), column.width), column.width);
        const auto lines = wrapText(node.text.text.toStdString(), column.width);
        return padText(
            row > lines.size() ? "" : inColour(lines[row - 1], node.text.colorName, hasColour), column.width);
    }

    /// Returns row `y` of the line between the columns `x` and `x + 1`.
    std::string bus(std::size_t x, std::size_t y, std::size_t rowsPerNode) const
    {
        std::set<std::size_t> left, right;
        for (std::size_t i = 0; i < drawnNodesPerColumnMax; ++i) {
            if (i < m_columns[x].nodes.size() && m_columns[x].nodes[i].hasLinkToRight)
                left.insert(i * rowsPerNode);
            if (i < m_columns[x + 1].nodes.size() && m_columns[x + 1].nodes[i].hasLinkFromLeft)
                right.insert(i * rowsPerNode);
        }
        if (left.empty() || y < std::min(*left.begin(), *right.begin()) ||
            y > std::max(*left.rbegin(), *right.rbegin()))
            return padText({}, busWidth);
        const bool goesUp = y > std::min(*left.begin(), *right.begin()),
                   goesDown = y < std::max(*left.rbegin(), *right.rbegin());
        // Indexed by the directions in which the line continues: up 8, down 4, left 2, right 1.
        static constexpr std::array junctions{
            " ", "─", "─", "─", "│", "┌", "┐", "┬", "│", "└", "┘", "┴", "│", "├", "┤", "┼"};
        const auto* junction = junctions.at((goesUp ? 8 : 0) + (goesDown ? 4 : 0) + 2 * left.count(y) + right.count(y));
        const bool touchesName = left.contains(y) &&
            displayWidth(m_columns[x].nodes[y / rowsPerNode].text.name.toStdString()) == m_columns[x].width;
        const auto* start = !left.contains(y) ? "  " : touchesName ? " ─" : "──";
        return std::string(start) + junction + (right.contains(y) ? "─▶ " : "   ");
    }

    const lab::Snapshot& m_snapshot;
    std::vector<DrawnColumn> m_columns;
    std::map<std::string, std::size_t> m_columnOf; ///< The index in m_columns of each drawn node.
};

/// Returns one line for each machine that has nodes or is not in its normal state.
QStringList describeMachines(const lab::Snapshot& snapshot)
{
    QStringList out;
    for (const auto& machine : snapshot.site.machines) {
        std::vector<std::string> parts;
        for (const auto& [applies, text] : {std::pair{machine.isOff, I18n::tr("switched off", "a machine")},
                 {machine.isCutOff, I18n::tr("cut off", "a machine")},
                 {machine.isCordoned, I18n::tr("cordoned", "a machine")}})
            if (applies)
                parts.push_back(text);
        for (const auto& node : snapshot.nodes)
            if (node.machine == machine.name)
                parts.push_back(node.name);
        out << sanitizeLine(formatText(I18n::tr("machine %1: %2"),
            {machine.name, parts.empty() ? I18n::tr("empty", "a machine") : joined(parts, ", ")}));
    }
    return out;
}

} // namespace

const char* ansiColourOf(const QString& colorName)
{
    static const std::map<QString, const char*> colours{{QStringLiteral("alert"), "\033[0;31m"},
        {QStringLiteral("ok"), "\033[0;32m"}, {QStringLiteral("pending"), "\033[0;33m"},
        {QStringLiteral("notification"), "\033[0;35m"}, {QStringLiteral("gossip"), "\033[0;36m"}};
    const auto found = colours.find(colorName);
    return found == colours.end() ? "" : found->second;
}

NodeText describeNode(const lab::NodeView& node, const TopologyState& state)
{
    if (node.isPlanOnly)
        return {sanitizeLine(node.name),
            sanitizeLine(node.state == lab::NodeState::Running ? node.address : node.stateText), {}};
    const auto card = sceneCardOf(node, state);
    return {sanitizeLine(node.name), sceneCardText(card, state.findCard(node.name)), card.state.colorName};
}

std::size_t pictureColumnOf(const lab::Snapshot& snapshot, const lab::NodeView& node)
{
    return lab::columnOf(lab::actsAsScrapeTarget(snapshot, node) ? lab::NodeKind::Target : node.kind);
}

QStringList describeLinks(const lab::Snapshot& snapshot, const TopologyState& state)
{
    QStringList out;
    const auto add = [&](const std::string& from, const char* arrow, const std::string& to, const QString& text) {
        out << sanitizeLine(from + arrow + to) + QStringLiteral(": ") + text;
    };
    for (const auto& link : snapshot.links)
        if (link.cut)
            add(std::min(link.from, link.to), " ─✕─ ", std::max(link.from, link.to),
                sanitizeLine(I18n::tr("cut", "a link")));
    for (const auto& note : state.linkNotes)
        if (note.layer == lab::LinkLayer::Gossip)
            add(note.from, " ─gossip→ ", note.to, note.texts.first());
    out.removeDuplicates();
    return out;
}

std::vector<std::string> drawCluster(
    const lab::Snapshot& snapshot, const TopologyState& state, int columns, bool hasColour)
{
    ClusterDrawing drawing(snapshot, state);
    auto drawn = drawing.draw(columns, hasColour);
    auto rows = drawn ? std::move(*drawn) : drawing.table(columns, hasColour);
    auto notes = describeMachines(snapshot) + describeLinks(snapshot, state);
    for (const auto& link : snapshot.links)
        if (const auto& note = link.degraded ? link.fault : link.deadEnd; !link.cut && !note.empty())
            notes << sanitizeLine(link.from + " ─── " + link.to + ": " + note);
    for (const auto& node : snapshot.nodes)
        if (node.pod && node.pod->restarts > 0)
            notes << sanitizeLine(node.name + ": " + I18n::tr("%n restart|%n restarts", nullptr, node.pod->restarts));
    for (const auto& note : std::as_const(notes))
        std::ranges::move(wrapText(std::string(clusterIndent, ' ') + note.toStdString(), columns, 2 * clusterIndent),
            std::back_inserter(rows));
    return rows;
}

} // namespace halab::app
