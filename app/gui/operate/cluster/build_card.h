#pragma once

#include "convert/cluster.h"
#include "exercise/node_state.h"

#include <QFrame>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace halab::app {

class Stepper;
class TopologyView;
class WrapLabel;

/// The "Build a cluster" card. It has inputs for the node counts, explains what each count means for availability, and
/// previews the topology.
class BuildCard : public QFrame {
    Q_OBJECT

public:
    explicit BuildCard(QWidget* parent = nullptr);

    const convert::ClusterCounts& counts() const { return m_counts; }
    QPushButton* startButton() const { return m_startButton; }
    TopologyView* preview() const { return m_preview; }

Q_SIGNALS:
    void startRequested();
    void emptyStartRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// The widgets for choosing the number of nodes of one kind.
    struct CountControls {
        QLabel* icon = nullptr;
        QLabel* name = nullptr;
        Stepper* stepper = nullptr;
        WrapLabel* explanation = nullptr;
    };

    QWidget* makeCountControls(CountControls& controls, lab::NodeKind nodeKind, int& count);
    /// Creates the inputs for the numbers of machines and zones.
    QWidget* makePlacementControls();
    void onCountsChanged();
    void applyTheme();
    void updateLayout();

    convert::ClusterCounts m_counts{.machines = 2};
    /// True once the user has set the number of machines. Until then, there is one machine per replica.
    bool m_areMachinesChosen = false;
    Stepper* m_machines = nullptr;
    Stepper* m_zones = nullptr;
    WrapLabel* m_placementExplanation = nullptr;
    CountControls m_prometheus, m_alertmanagers, m_targets;
    QLabel* m_title = nullptr;
    TopologyView* m_preview = nullptr;
    QWidget* m_footer = nullptr;
    QBoxLayout* m_countsLayout = nullptr;
    QPushButton* m_startButton = nullptr;
};

} // namespace halab::app
