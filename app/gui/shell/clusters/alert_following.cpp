#include "gui/shell/clusters/alert_following.h"

#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/operate/editor/topology_editor.h"
#include "gui/operate/export/pair_list.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/way_bar.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/run_panes.h"
#include "lab/runner/posted_alerts.h"

#include <QLabel>
#include <QShortcut>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

std::map<std::string, std::string> toLabelMap(const model::Labels& labels) { return {labels.begin(), labels.end()}; }

} // namespace

AlertFollowing::AlertFollowing(LabController& controller, RunPanes& panes, ClusterEditing& editing, QWidget* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_panes(panes)
    , m_editing(editing)
    , m_section(new QWidget(parent))
    , m_list(new PairList(tr("Who gets what"), m_section))
    , m_bar(new WayBar(panes.canvas()->parentWidget()))
{
    constexpr int visibleRowsMax = 8;
    auto* heading = new QLabel(tr("Who gets what"), m_section);
    heading->setProperty("role", "section");
    m_list->setObjectName(QStringLiteral("alertList"));
    m_list->setAccessibleDescription(tr("Select an alert to follow it. Enter opens its settings."));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setOptional(visibleRowsMax);
    auto* column = new QVBoxLayout(m_section);
    heading->setContentsMargins(12, 4, 0, 0);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addWidget(makeHairline(m_section));
    column->addWidget(heading);
    column->addWidget(m_list);

    connect(m_list, &PairList::selectedByUser, this,
        [this](const QString& id) { follow(m_entries.at(id.toULongLong()).part); });
    connect(m_list, &QListWidget::itemActivated, this, &AlertFollowing::requestForm);
    connect(new QShortcut(Qt::Key_Escape, m_list, nullptr, nullptr, Qt::WidgetShortcut), &QShortcut::activated, this,
        [this] { follow(std::nullopt); });
    connect(m_bar, &WayBar::settingsRequested, this, &AlertFollowing::requestForm);
    connect(m_bar, &WayBar::fireToggled, this, &AlertFollowing::toggleFiring);
    connect(&editing, &ClusterEditing::waysChanged, this, &AlertFollowing::showEntries);
    connect(&panes, &RunPanes::nodeSelected, this, &AlertFollowing::followNode);
    connect(panes.topology(), &TopologyView::clusterSelected, this, [this] { follow(std::nullopt); });
    showEntries();
}

void AlertFollowing::showEntries()
{
    m_entries = m_editing.ways() ? m_editing.ways()->listEntries() : std::vector<convert::AlertWayEntry>();
    QList<PairList::Row> rows;
    for (const convert::AlertWayEntry& entry : m_entries)
        rows.append({.id = QString::number(rows.size()),
            .text = sanitizeLine(entry.title),
            .detail = sanitizeLine(entry.receivers),
            .isAlarming = entry.reachesNobody});
    m_list->show(rows);
    m_section->setVisible(!rows.isEmpty());
    if (m_part && std::ranges::contains(m_entries, *m_part, &convert::AlertWayEntry::part))
        return follow(m_part);
    follow(std::nullopt);
    followNode(m_panes.topology()->selectedNode());
}

/// A followed alert stays lit while the user selects a server, in order to stop it.
void AlertFollowing::followNode(const QString& node)
{
    const auto parts =
        m_editing.ways() ? m_editing.ways()->partsOf(node.toStdString()) : std::vector<lab::DesignPart>();
    if (!parts.empty())
        follow(parts.front());
    else if (m_part && !std::ranges::contains(m_entries, *m_part, &convert::AlertWayEntry::part))
        follow(std::nullopt);
}

void AlertFollowing::follow(const std::optional<lab::DesignPart>& part)
{
    m_way = part && m_editing.ways() ? std::optional(m_editing.ways()->follow(*part)) : std::nullopt;
    const bool isNew = std::exchange(m_part, part) != part;
    const auto entry = part ? std::ranges::find(m_entries, *part, &convert::AlertWayEntry::part) : m_entries.end();
    m_list->setCurrent(entry == m_entries.end() ? QString() : QString::number(entry - m_entries.begin()));
    m_bar->setWay(way(), entry != m_entries.end() && !entry->part.name.empty());
    m_bar->setFiring(!findFiringExamples().empty());
    m_panes.topology()->setWay(m_way ? std::optional(m_way->nodes) : std::nullopt);
    m_editing.editor().overlay().setInhibitedNodes(m_way ? m_way->inhibitedNodes : std::set<std::string>());
    if (m_way && isNew && entry != m_entries.end())
        Q_EMIT m_editing.announced(sanitizeText(m_way->title + ". " + m_way->sentence));
}

void AlertFollowing::requestForm()
{
    if (m_part && !m_part->name.empty())
        Q_EMIT partRequested(lab::DesignPart(*m_part)); // a copy, because opening the form changes the selection
}

void AlertFollowing::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    m_snapshot = snapshot;
    if (m_way)
        m_bar->setFiring(!findFiringExamples().empty());
}

std::vector<std::uint64_t> AlertFollowing::findFiringExamples() const
{
    std::vector<std::uint64_t> out;
    if (m_way && m_snapshot)
        for (const lab::FiredAlert& alert : m_snapshot->manualAlerts)
            if (std::ranges::contains(m_way->examples, alert.labels, toLabelMap))
                out.push_back(alert.id);
    return out;
}

void AlertFollowing::toggleFiring()
{
    const auto firing = findFiringExamples();
    for (const std::uint64_t id : firing)
        m_controller.resolveAlert(id);
    if (!firing.empty() || !m_way)
        return;
    for (const model::Labels& labels : m_way->examples)
        m_controller.fireAlert(
            {.nodes = m_way->senders, .labels = toLabelMap(labels)}, this, [this](const QString& error) {
                if (!error.isEmpty())
                    Q_EMIT m_editing.statusMessage(sanitizeText(error));
            });
}

} // namespace halab::app
