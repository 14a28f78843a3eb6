#pragma once

// Finds the receivers and jobs that an export leaves without a proxy, header, credential or TLS setting. A mock
// answers without these, so the trial cannot show the loss.

#include "export/plan.h"

#include <map>
#include <string>

namespace halab::exports {

/// Maps each job or receiver of `group` that loses a connection setting to a translated sentence that names it.
std::map<std::string, std::string> findDroppedConnectionSettings(const ServerGroup& group);

} // namespace halab::exports
