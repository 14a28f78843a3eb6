#pragma once

// Finds what the user must still supply in an export, and where. The README lists these values first.

#include "export/plan.h"
#include "export/target.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::exports {

/// Adds `value` unless `values` has one of the same kind and name.
void addMissingValue(std::vector<MissingValue>& values, MissingValue value);

/// Returns the "host:port" or "host" of a URL. Returns any other text unchanged.
std::string authorityOf(std::string_view address);

/// Returns the missing values of the plan and of the written `files`, with their places.
std::vector<MissingValue> findMissingValues(const ExportPlan& plan, const std::vector<ExportedFile>& files);

/// Returns the value that must be supplied before `address` works, or nullptr. `address` is a URL, "host:port" or the
/// path of a file.
const MissingValue* findValueAt(const std::vector<MissingValue>& values, std::string_view address);

/// Records in `out` which addresses and receivers wait for one of `values`.
void addUnreachableAddresses(const ExportPlan& plan, const std::vector<MissingValue>& values, TrialPlan& out);

/// Returns why each receiver that waits for an address or a secret cannot notify yet, by its name. Call it after
/// addUnreachableAddresses().
std::map<std::string, std::string> findWaitingReceivers(const ExportPlan& plan, const ExportResult& exported);

/// Sets ExportResult::suspectedSecrets and ExportResult::keptSecrets.
void findKeptSecrets(const ExportPlan& plan, ExportResult& out);

} // namespace halab::exports
