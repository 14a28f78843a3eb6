#pragma once

// The display options of a step. They are parsed from lab.yaml and passed to the window unchanged.

#include <chrono>
#include <cstddef>
#include <string>

namespace halab::lab {

/// Selects what the pane below the topology view shows during a step. Parsed from the `evidence` key of lab.yaml.
enum class StepEvidence { Story, Samples, Pods, Charts, Log, Alert, Silence };

/// Selects the node details that the topology view shows during a step. Parsed from the `picture` key of lab.yaml.
struct TopologyDisplayOptions {
    bool samples = false; ///< Show the samples of each Prometheus, and which servers scrape a target.
    bool notificationLog = false; ///< Show the notification log of each Alertmanager.
    bool silences = false;
    bool phone = false; ///< If true, each receiver is drawn as a phone that shows its notifications.
    /// True if the receiver, drawn as a phone, expects heartbeat notifications at regular intervals.
    bool heartbeat = false;
    StepEvidence evidence = StepEvidence::Story;
    /// The node of StepEvidence::Log, or a label value that identifies the alert or the silence.
    std::string evidenceSubject = {};

    bool operator==(const TopologyDisplayOptions&) const = default;
};

/// A PromQL expression that a step offers to plot over the run so far.
struct StepChart {
    static constexpr std::size_t countMax = 4; ///< Maximum number of charts per step.
    static constexpr std::chrono::seconds queryRange{3600}, queryStep{1};

    std::string title, node, expression;

    bool operator==(const StepChart&) const = default;
};

} // namespace halab::lab
