#include "gui/shell/lab_status.h"

#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "lab/checks/judge.h"

#include <QHBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

/// Returns a note that names the stand-ins, so that nobody wonders whether the real Slack was notified.
QString playedText(const lab::Snapshot& snapshot)
{
    QStringList played;
    for (const auto& node : snapshot.nodes)
        if (!node.plays.empty())
            played << shownLine(node.name);
    if (played.isEmpty())
        return LabStatus::tr("Nothing leaves this machine");
    return played.size() == 1
        ? LabStatus::tr("%1 is a stand-in, so nothing leaves this machine").arg(played.front())
        : LabStatus::tr("%1 are stand-ins, so nothing leaves this machine").arg(played.join(QStringLiteral(", ")));
}

/// The number of running nodes of one kind, and their total.
struct Count {
    int up = 0, all = 0;
};

Count countNodes(const lab::Snapshot& snapshot, lab::NodeKind kind)
{
    Count count;
    for (const auto& node : snapshot.nodes) {
        if (node.kind != kind)
            continue;
        ++count.all;
        count.up += node.state == lab::NodeState::Running || node.state == lab::NodeState::Settling;
    }
    return count;
}

QStringList countsTold(const lab::Snapshot& snapshot)
{
    const auto alertmanagers = countNodes(snapshot, lab::NodeKind::Alertmanager);
    const auto prometheus = countNodes(snapshot, lab::NodeKind::Prometheus);
    int firing = 0;
    for (const auto& node : snapshot.nodes)
        if (node.kind == lab::NodeKind::Prometheus)
            firing = std::max(firing, node.alertsFiring);
    double gossip = 0;
    for (const auto& link : snapshot.links)
        if (link.layer == lab::LinkLayer::Gossip)
            gossip += link.perSecond;
    QStringList parts{LabStatus::tr("%1 of %2 Alertmanagers").arg(alertmanagers.up).arg(alertmanagers.all)};
    if (prometheus.all > 0)
        parts << LabStatus::tr("%1 of %2 Prometheus").arg(prometheus.up).arg(prometheus.all);
    parts << LabStatus::tr("gossip %1 packets/s").arg(decimalText(gossip));
    if (firing > 0)
        parts << LabStatus::tr("%1 firing").arg(firing);
    if (snapshot.speedReached < snapshot.speed)
        parts.prepend(LabStatus::tr("running at %1, because this machine is too slow for %2")
                          .arg(QString::fromStdString(lab::spokenSpeed(snapshot.speedReached)),
                              QString::fromStdString(lab::spokenSpeed(snapshot.speed))));
    if (snapshot.eventsDropped > 0)
        parts << LabStatus::tr("%1 events not shown").arg(snapshot.eventsDropped);
    return parts;
}

} // namespace

LabStatus::LabStatus(QWidget* parent)
    : QFrame(parent)
    , m_counts(new ElidedLabel(this))
    , m_played(new ElidedLabel(this))
{
    setObjectName(QStringLiteral("statusBar"));
    m_counts->setObjectName(QStringLiteral("status"));
    m_counts->setProperty("role", "muted");
    m_counts->setToolTip(tr("Alertmanagers and Prometheus: how many of them are running.\nGossip: packets per second "
                            "between the Alertmanagers.\nFiring: alerts that are firing in Prometheus now."));
    m_played->setProperty("role", "muted");
    m_played->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    // Elide a long text instead of widening the window.
    m_played->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 5, 14, 5);
    row->addWidget(m_counts);
    row->addSpacing(16);
    row->addWidget(m_played, 1);
}

void LabStatus::showSnapshot(const lab::Snapshot& snapshot)
{
    m_counts->setText(countsTold(snapshot).join(QStringLiteral("   ·   ")));
    m_played->setText(snapshot.guide.isCluster ? playedText(snapshot) : QString());
}

void LabStatus::begin()
{
    say(tr("starting…"));
    m_played->clear();
}

void LabStatus::say(const QString& text) { m_counts->setText(text); }

} // namespace halab::app
