#include "gui/views/evidence/evidence_view.h"

#include "common/node_state/topology_state.h"

#include <utility>

namespace halab::app {

EvidenceView::EvidenceView(const ScrapeHistory& scrapes, QWidget* parent)
    : LaneView(parent)
    , m_scrapes(scrapes)
{
    setObjectName(QStringLiteral("laneChart"));
    constexpr int refreshIntervalMs = 200;
    m_refreshTimer.setSingleShot(true);
    m_refreshTimer.setInterval(refreshIntervalMs);
    connect(&m_refreshTimer, &QTimer::timeout, this, &EvidenceView::refresh);
}

void EvidenceView::addEvents(const std::vector<Event>& events)
{
    for (const auto& event : events) {
        m_samples.add(event);
        m_pods.add(event);
    }
}

void EvidenceView::showSnapshot(const lab::SnapshotPtr& snapshot, const TopologyState& state)
{
    m_snapshot = snapshot;
    m_target = state.sampleTarget;
    m_evidence = state.parts.evidence;
    if (isVisible() && !m_refreshTimer.isActive())
        m_refreshTimer.start();
}

void EvidenceView::clear()
{
    m_samples = {};
    m_pods = {};
    m_snapshot.reset();
    setLanes({});
}

void EvidenceView::showEvent(QShowEvent* /*event*/) { refresh(); }

void EvidenceView::refresh()
{
    if (m_snapshot)
        setLanes(m_evidence == lab::StepEvidence::Pods ? m_pods.lanes(*m_snapshot)
                                                       : m_samples.lanes(*m_snapshot, m_scrapes, m_target));
    // Screen readers get the bars as list items. The cells and samples are summarised here.
    QStringList sentences{lanes().headings.join(QStringLiteral(", "))};
    for (const auto& lane : lanes().rows) {
        auto parts = lane.cells;
        for (const auto& [style, text] : lanes().legend)
            if (const auto count = std::ranges::count(lane.samples, style, &LaneSample::style); count > 0)
                parts << QStringLiteral("%1: %2").arg(text, QString::number(count));
        sentences << parts.join(QStringLiteral(", "));
    }
    if (const auto text = sentences.join(QStringLiteral(". ")); text != accessibleDescription())
        setAccessibleDescription(text);
}

} // namespace halab::app
