#pragma once

// Finds the programs other than Prometheus that send alerts, such as the rulers of Loki and Thanos.

#include "pairing/draft.h"

namespace halab::pairing {

/// Lists each sender that reaches only one of the Alertmanagers as still single.
void reportOtherSenders(PairDraft& draft);

} // namespace halab::pairing
