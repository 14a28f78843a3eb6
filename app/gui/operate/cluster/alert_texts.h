#pragma once

// Formats alert labels, and extracts them from pasted JSON payloads.

#include "base/result.h"
#include "common/alert_labels.h"
#include "exercise/snapshot.h"
#include "settings/prometheus_setup.h"

#include <QString>

#include <map>
#include <string>
#include <vector>

namespace halab::app {

/// Formats the labels for editing, one name="value" per line, with alertname first.
QString labelsText(const AlertLabels& labels);

/// Returns the alertname for display, or a placeholder if there is none.
QString alertName(const AlertLabels& labels);
/// Formats all labels except alertname: severity="page", job="app".
QString labelsTextWithoutName(const AlertLabels& labels);

/// Extracts the labels of up to 50 alerts from pasted JSON. Accepts a single alert, a webhook body, the output of API
/// v2 or `amtool -o json`, or a response of Prometheus' /api/v1/alerts. Returns an empty list for anything else, or for
/// more than 4 MiB.
std::vector<AlertLabels> parseAlertPayload(const std::string& payload);

/// Reads the configuration from a Prometheus server's `files`, which map paths to contents.
deploy::PrometheusSetup readServerFiles(const std::map<std::string, std::string>& files);

/// Applies the server's external labels and alert relabelling. Returns std::nullopt if relabelling drops the alert.
std::optional<AlertLabels> labelsSentBy(const deploy::PrometheusSetup& setup, AlertLabels labels);

} // namespace halab::app
