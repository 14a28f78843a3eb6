#pragma once

#include "analysis/cluster/cluster.h"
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

    const deploy::ClusterCounts& counts() const { return m_counts; }
    QPushButton* startButton() const { return m_start; }
    TopologyView* picture() const { return m_picture; }

Q_SIGNALS:
    void startWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// The widgets for choosing the number of nodes of one kind.
    struct Kind {
        QLabel* icon = nullptr;
        QLabel* name = nullptr;
        Stepper* number = nullptr;
        WrapLabel* meaning = nullptr;
    };

    QWidget* addKind(Kind& kind, lab::NodeKind node, int& count);
    /// Creates the inputs for the numbers of machines and zones.
    QWidget* addPlaces();
    void take();
    void dress();
    void arrange();

    deploy::ClusterCounts m_counts{.machines = 2};
    bool m_areMachinesChosen = false; ///< until the user sets the number, there is one machine per replica
    Stepper* m_machines = nullptr;
    Stepper* m_zones = nullptr;
    WrapLabel* m_placesMeaning = nullptr;
    Kind m_prometheus, m_alertmanagers, m_targets;
    QLabel* m_title = nullptr;
    TopologyView* m_picture = nullptr;
    QWidget* m_foot = nullptr;
    QBoxLayout* m_numbers = nullptr;
    QPushButton* m_start = nullptr;
};

} // namespace halab::app
