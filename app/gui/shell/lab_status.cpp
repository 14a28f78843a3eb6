#include "gui/shell/lab_status.h"

#include "common/lab_time.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "lab/checks/judge.h"

#include <QHBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

/// Returns the status bar note that nothing leaves this machine. The note lists any mocks for real services, so
/// that nobody wonders whether the real Slack was notified.
QString mocksText(const lab::Snapshot& snapshot)
{
    QStringList mocks;
    for (const auto& node : snapshot.nodes)
        if (!node.standsInFor.empty())
            mocks << sanitizeLine(node.name);
    if (mocks.isEmpty())
        return LabStatus::tr("Nothing leaves this machine");
    return mocks.size() == 1
        ? LabStatus::tr("%1 is a mock, so nothing leaves this machine").arg(mocks.front())
        : LabStatus::tr("%1 are mocks, so nothing leaves this machine").arg(mocks.join(QStringLiteral(", ")));
}

/// The number of running nodes of one kind, and their total.
struct NodeCount {
    int up = 0, total = 0;
};

NodeCount countNodes(const lab::Snapshot& snapshot, lab::NodeKind kind)
{
    NodeCount count;
    for (const auto& node : snapshot.nodes) {
        if (node.kind != kind)
            continue;
        ++count.total;
        count.up += node.state == lab::NodeState::Running || node.state == lab::NodeState::Settling;
    }
    return count;
}

QStringList statusTexts(const lab::Snapshot& snapshot)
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
            gossip += link.messagesPerSecond;
    QStringList parts{LabStatus::tr("%1 of %2 Alertmanagers").arg(alertmanagers.up).arg(alertmanagers.total)};
    if (prometheus.total > 0)
        parts << LabStatus::tr("%1 of %2 Prometheus").arg(prometheus.up).arg(prometheus.total);
    parts << LabStatus::tr("gossip %1 packets/s").arg(decimalText(gossip));
    if (firing > 0)
        parts << LabStatus::tr("%1 firing").arg(firing);
    if (snapshot.actualSpeed < snapshot.speed)
        parts.prepend(LabStatus::tr("running at %1, because this machine is too slow for %2")
                          .arg(QString::fromStdString(lab::spokenSpeed(snapshot.actualSpeed)),
                              QString::fromStdString(lab::spokenSpeed(snapshot.speed))));
    if (snapshot.eventsDropped > 0)
        parts << LabStatus::tr("%1 events not shown").arg(snapshot.eventsDropped);
    return parts;
}

} // namespace

LabStatus::LabStatus(QWidget* parent)
    : QFrame(parent)
    , m_countsLabel(new ElidedLabel(this))
    , m_mocksLabel(new ElidedLabel(this))
{
    setObjectName(QStringLiteral("statusBar"));
    m_countsLabel->setObjectName(QStringLiteral("status"));
    m_countsLabel->setProperty("role", "muted");
    m_countsLabel->setToolTip(
        tr("Alertmanagers and Prometheus: how many of them are running.\nGossip: packets per second "
           "between the Alertmanagers.\nFiring: alerts that are firing in Prometheus now."));
    m_mocksLabel->setProperty("role", "muted");
    m_mocksLabel->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    // Elide a long text instead of widening the window.
    m_mocksLabel->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 5, 14, 5);
    row->addWidget(m_countsLabel);
    row->addSpacing(16);
    row->addWidget(m_mocksLabel, 1);
}

void LabStatus::showSnapshot(const lab::Snapshot& snapshot)
{
    m_countsLabel->setText(statusTexts(snapshot).join(QStringLiteral("   ·   ")));
    m_mocksLabel->setText(snapshot.guide.isCluster ? mocksText(snapshot) : QString());
}

void LabStatus::begin()
{
    showMessage(tr("starting…"));
    m_mocksLabel->clear();
}

void LabStatus::showMessage(const QString& text) { m_countsLabel->setText(text); }

} // namespace halab::app
