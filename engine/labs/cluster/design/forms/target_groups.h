#pragma once

// The fields with a job's static targets, for the forms of scrape jobs and of probes. Each entry of `static_configs`
// has its own list of addresses and its own labels.

#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/yaml_settings.h"
#include "settings/prometheus_setup.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::lab {

/// The key of all addresses of a job. The groups of a job that has several have the keys "addresses.1", "labels.1" and
/// so on.
inline constexpr char addressesField[] = "addresses";

/// Splits a pasted list, which may also be YAML or JSON. Drops repeated addresses.
std::vector<std::string> splitAddressList(std::string text);

/// Adds the stored addresses and labels of `job` to `values`.
void readTargetGroups(const deploy::ScrapeJob& job, FormValues& values);

/// Returns why an address that the job does not have yet cannot be a target, or an empty string.
using AddressCheck = std::function<std::string(const std::string& address)>;

/// Returns the fields of each group, and those of a further one. `list` supplies the texts of a list of addresses.
/// `job` is empty for a new job.
std::vector<FormField> listTargetGroupFields(
    const deploy::ScrapeJob& job, const FormValues& values, const FormField& list, const AddressCheck& check);

/// Returns the groups of a new job as items of `static_configs`. Each gets `extraLabel`, a YAML member or nothing.
std::string formatNewTargetGroups(const FormValues& values, const std::string& indent, const std::string& extraLabel);

/// Applies the changes of the fields to an existing job. A further group gets `extraLabel`.
Status writeTargetGroups(
    edit::YamlEditor& file, const deploy::ScrapeJob& job, const FormChange& change, const std::string& extraLabel);

} // namespace halab::lab
