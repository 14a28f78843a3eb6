#pragma once

// Finds, copies and removes the scrape jobs of a Prometheus, for the forms of jobs and probes.

#include "cluster/design/forms/form_definition.h"
#include "settings/prometheus_setup.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

std::vector<std::string> listJobNames(const NodeSpec& server);
Result<deploy::ScrapeJob> findJobNamed(const yaml::Node& config, const std::string& name);
/// Returns true if the job asks blackbox_exporter about its targets.
bool isProbeJob(const deploy::ScrapeJob& job);

/// Returns the offer to update what names a renamed job, or std::nullopt if nothing does.
std::optional<FormField> makeReferencesField(const FormContext& context, const std::string& newName);

Status removeJob(ClusterDesign& design, NodeSpec& server, const std::string& name);
/// Gives `server` the job as another server of the design has it.
Status copyJob(ClusterDesign& design, NodeSpec& server, const std::string& name);

} // namespace halab::lab
