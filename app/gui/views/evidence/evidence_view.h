#pragma once

#include "gui/views/evidence/lane_chart.h"
#include "gui/views/evidence/pod_history.h"
#include "gui/views/evidence/sample_history.h"

#include <QTimer>

namespace halab::app {

struct TopologyState;

/// The page below the topology view that shows the samples or the pods, whichever the step names as its evidence.
class EvidenceView : public LaneChart {
    Q_OBJECT

public:
    /// `scrapes` must outlive the view.
    EvidenceView(const ScrapeHistory& scrapes, QWidget* parent);

    void addEvents(const std::vector<Event>& events);
    /// Shows the moment of `snapshot`. The samples are those of the target whose scrapes the cards in `state` show.
    void showSnapshot(const lab::SnapshotPtr& snapshot, const TopologyState& state);
    void clear();

Q_SIGNALS:
    /// Emitted when the kind of evidence changes. `title` is empty if the step's evidence is its story.
    void titleChanged(const QString& title);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void setEvidence(lab::StepEvidence evidence);
    void refresh();

    const ScrapeHistory& m_scrapes;
    SampleHistory m_samples;
    PodHistory m_pods;
    lab::SnapshotPtr m_snapshot;
    lab::StepEvidence m_evidence = lab::StepEvidence::Story;
    std::string m_target;
    QTimer m_refreshTimer;
};

} // namespace halab::app
