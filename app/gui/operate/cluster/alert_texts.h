#pragma once

// The labels of an alert as somebody writes them, and as programs send them.

#include "base/result.h"
#include "common/alert_labels.h"
#include "deploy/prometheus_setup.h"
#include "exercise/snapshot.h"

#include <QString>

#include <map>
#include <string>
#include <vector>

namespace halab::app {

/// Returns the labels as readLabels() takes them, with alertname first.
QString labelsText(const AlertLabels& labels);

/// Its name, for people.
QString alertName(const AlertLabels& labels);
/// severity="page", job="app": all but its name.
QString otherLabels(const AlertLabels& labels);

/// The alerts of a payload that was copied somewhere: a webhook's body, what API v2 or amtool -o json lists, what
/// Prometheus' /api/v1/alerts answers. Empty: it is none.
std::vector<AlertLabels> alertsIn(const std::string& payload);

/// An alerting rule of a running Prometheus, with the labels that its alert is going to have.
struct RuleAlert {
    QString name, file;
    AlertLabels labels;
};

/// `files` are those of the node, by path; `snapshot` knows its targets, whose labels an alert takes over.
std::vector<RuleAlert> ruleAlertsOf(
    const std::string& node, const std::map<std::string, std::string>& files, const lab::Snapshot& snapshot);

} // namespace halab::app
