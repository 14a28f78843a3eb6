#pragma once

// Lets the user follow an alert through a design: lists who gets what, lights the way of the selected alert, target or
// receiver in the topology, and fires the alert in the running lab.

#include "convert/alert_ways.h"
#include "exercise/snapshot.h"

#include <QObject>

#include <optional>

class QWidget;

namespace halab::app {

class ClusterEditing;
class LabController;
class PairList;
class RunPanes;
class WayBar;

class AlertFollowing : public QObject {
    Q_OBJECT
public:
    AlertFollowing(LabController& controller, RunPanes& panes, ClusterEditing& editing, QWidget* parent);

    QWidget* listSection() const { return m_section; } ///< For the side panel.
    PairList& list() const { return *m_list; }
    WayBar* bar() const { return m_bar; }
    /// Returns the highlighted path of the selected alerts, or nullptr.
    const convert::AlertWay* way() const { return m_way ? &*m_way : nullptr; }

    /// Lights the way of `part`, or nothing.
    void follow(const std::optional<lab::DesignPart>& part);
    void showSnapshot(const lab::SnapshotPtr& snapshot);

Q_SIGNALS:
    void partRequested(const halab::lab::DesignPart& part); ///< Asks for its form.

private:
    void showEntries();
    void followNode(const QString& node);
    void requestForm();
    /// Returns the IDs of the way's alerts that the user has fired, and that still fire.
    std::vector<std::uint64_t> findFiringExamples() const;
    void toggleFiring();

    LabController& m_controller;
    RunPanes& m_panes;
    ClusterEditing& m_editing;
    QWidget* m_section;
    PairList* m_list;
    WayBar* m_bar;
    std::vector<convert::AlertWayEntry> m_entries; ///< By row of the list.
    std::optional<lab::DesignPart> m_part;
    std::optional<convert::AlertWay> m_way;
    lab::SnapshotPtr m_snapshot;
};

} // namespace halab::app
