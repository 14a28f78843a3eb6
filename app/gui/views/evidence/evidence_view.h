#pragma once

#include "gui/views/evidence/pod_history.h"
#include "gui/views/evidence/sample_history.h"
#include "gui/views/lanes/lane_view.h"

#include <QTimer>

namespace halab::app {

struct TopologyState;

/// The page below the topology view that charts either the scraped samples or the Kubernetes pods. The exercise step's
/// `evidence` key selects which.
class EvidenceView : public LaneView {
    Q_OBJECT

public:
    /// `scrapes` must outlive the view.
    EvidenceView(const ScrapeHistory& scrapes, QWidget* parent);

    void addEvents(const std::vector<Event>& events);
    /// Updates the view to the time of `snapshot`. `state` selects the kind of chart, and the scrape target whose
    /// samples are shown. That target is the same as on the topology view's cards.
    void showSnapshot(const lab::SnapshotPtr& snapshot, const TopologyState& state);
    /// Shows the latest snapshot now. showSnapshot() alone redraws at most five times a second.
    void refresh();
    void clear();

protected:
    void showEvent(QShowEvent* event) override;

private:
    const ScrapeHistory& m_scrapes;
    SampleHistory m_samples;
    PodHistory m_pods;
    lab::SnapshotPtr m_snapshot;
    lab::StepEvidence m_evidence = lab::StepEvidence::Story;
    std::string m_target;
    QTimer m_refreshTimer;
};

} // namespace halab::app
