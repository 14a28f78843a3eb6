#pragma once

// The display options of a step. They are parsed from lab.yaml and passed to the window unchanged.

#include "exercise/node_state.h"

#include <chrono>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// Selects what the pane below the topology view shows during a step. Parsed from the `evidence` key of lab.yaml.
enum class StepEvidence { Story, Samples, Pods, Charts, Log, Alert, Silence, Resends };

/// Selects the node details that the topology view shows during a step. Parsed from the `picture` key of lab.yaml.
struct TopologyDisplayOptions {
    bool samples = false; ///< Show the samples of each Prometheus, and which servers scrape a target.
    bool notificationLog = false; ///< Show the notification log of each Alertmanager.
    bool silences = false;
    bool phone = false; ///< If true, each receiver is drawn as a phone that shows its notifications.
    /// True if the receiver, drawn as a phone, expects heartbeat notifications at regular intervals.
    bool heartbeat = false;
    bool groupKeys = false; ///< List the notification log by group key instead of by alert.
    bool disk = false; ///< Show the silences in memory beside those in the snapshot on disk.
    bool joins = false; ///< Show the failed attempts of Alertmanagers to join a peer.
    bool reminders = false; ///< Show the time until a notified alert is due again.
    bool expiry = false; ///< Show the time until an Alertmanager resolves an alert that nobody sends again.
    bool releases = false; ///< Show the release that each server runs.
    bool externalLabels = false; ///< Show the labels that each Prometheus adds to the samples that it sends.
    StepEvidence evidence = StepEvidence::Story;
    /// The node of StepEvidence::Log, or a label value that identifies the alert or the silence.
    std::string evidenceSubject = {};

    bool operator==(const TopologyDisplayOptions&) const = default;
};

/// The height of the pane below the topology view during a step.
enum class PaneHeight { Low, Normal, Tall };

/// A part of the window that the calm view leaves out until a step reveals it.
enum class WindowPart {
    Story, ///< The pane below the picture, with the story and the step's evidence.
    Tabs, ///< The pages of a node other than that of the step.
    Faults, ///< The buttons that stop, kill, pause and restart a clicked node.
    Legend,
    Positions, ///< The position of each Alertmanager, on its card.
    Time, ///< The controls for pausing and for the speed.
    Commands, ///< The guide's shell commands, and the addresses on the cards.
};

/// What the calm view shows during a step. Derived from the top-level `reveal` key of lab.yaml.
struct CalmStage {
    std::set<WindowPart> parts = {}; ///< What this step and the earlier ones have revealed.
    std::set<std::string> hiddenNodes = {}; ///< The nodes that later steps reveal.

    bool operator==(const CalmStage&) const = default;
};

/// Returns true if the window shows `part`. `calm` is std::nullopt outside the calm view.
inline bool isRevealed(const std::optional<CalmStage>& calm, WindowPart part)
{
    return !calm || calm->parts.contains(part);
}

/// The action of a step's text, offered as a button on the card of its node.
struct CardButton {
    enum class Kind { Fault, NewSilence, ExpireSilence, OpenPage, ChangeFlag };

    Kind kind = Kind::Fault;
    std::string verb; ///< The verb of the text's action. For Kind::Fault, it is the fault's keyword.
    std::string node; ///< In an Exercise, this may be a $name. A StepView has its value.
    std::string label; ///< In an Exercise, this is English. A StepView has its translation.
    std::string page = {}; ///< The ID of the inspector page for the same action. Empty for Kind::Fault.
    std::string otherNode = {}; ///< For a fault of a link, the node at its other end.
    std::string flag = {}; ///< For Kind::ChangeFlag, the name without dashes.

    bool operator==(const CardButton&) const = default;
};

/// How a step arranges the window. Parsed from the `page`, `pane` and `reveal` keys of lab.yaml.
struct StepStage {
    std::string page = {}; ///< The ID of the inspector page that a click on a node opens. Empty for the first page.
    std::set<NodeKind> nodeKinds = {}; ///< The nodes to which `page` applies. If empty, it applies to all but targets.
    /// The nodes on which the solution uses `page`. If one of them shows that page when the step begins, it stays open.
    std::set<std::string> nodes = {};
    PaneHeight paneHeight = PaneHeight::Normal;
    /// The faults of the solution. Their buttons keep their labels on a narrow card.
    std::set<std::string> faults = {};
    std::optional<CalmStage> calm = {}; ///< std::nullopt during an incident, which has a view of its own.
    std::optional<CardButton> button = {};

    bool appliesTo(NodeKind kind) const
    {
        return nodeKinds.empty() ? kind != NodeKind::Target : nodeKinds.contains(kind);
    }
    bool operator==(const StepStage&) const = default;
};

/// A PromQL expression that a step offers to plot over the run so far.
struct StepChart {
    static constexpr std::size_t countMax = 4; ///< Maximum number of charts per step.
    static constexpr std::chrono::seconds queryRange{3600}, queryStep{1};

    std::string title, node, expression;

    bool operator==(const StepChart&) const = default;
};

/// What a scene of a demo shows above its caption.
enum class SceneSubject { Picture, Samples, Pods, Chart, Lessons, Title, Story, File, Trials };

/// What an Alertmanager's card tells an audience, if it has several things to tell.
enum class CardTopic { LatestChange, Alerts, Silences, Members };

/// The part of its subject that a scene shows or points at. An empty member selects the default.
struct SceneFocus {
    std::vector<std::string> pointedParts = {}; ///< Nodes, machines or zones.
    std::vector<std::string> pointedLink = {}; ///< The two ends of a link.
    std::vector<std::string> rows = {}; ///< The nodes whose rows the story has.
    std::vector<std::string> alerts = {}; ///< Parts of the names or instances of the alerts to show.
    std::chrono::milliseconds range{}; ///< How far a chart or a timeline reaches back.
    CardTopic cardTopic = CardTopic::LatestChange;
};

/// How a step appears in a demo. Parsed from the `demo` key of a step.
struct StepDemo {
    std::string lead = {}; ///< The line above the step's first caption. By default, that states what the lab has done.
    std::optional<SceneSubject> subject = {}; ///< What the step's questions and its takeaway show.
    std::vector<StepChart> charts = {}; ///< If not empty, these replace the step's own charts.
    bool asksQuestions = true;
};

} // namespace halab::lab
