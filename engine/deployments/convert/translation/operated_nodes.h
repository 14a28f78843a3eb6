#pragma once

// Generates configuration files from prometheus-operator resources, which our Prometheus and Alertmanager cannot read
// directly.

#include "convert/cluster_note.h"
#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::convert {

/// Returns a copy of `deployment` with the configuration files that prometheus-operator would generate. Where
/// Prometheus would discover the deployment's own servers, the files list them as static targets. Appends to `notes`
/// how the result differs from the real deployment.
/// `guesses` gets a sentence for each list of Alertmanagers that had to be guessed.
deploy::Deployment withOperatorFiles(const deploy::Deployment& deployment, ClusterNotes& notes, ClusterNotes& guesses);

} // namespace halab::convert
