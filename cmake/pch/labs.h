#pragma once

// Precompiled header of the layers above the servers: the large types of labs and deployments.

#include "alertmanager/config/config.h"
#include "alertmanager/silence/silence.h"
#include "core.h"
#include "deploy/deployment.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "explain/delivery_tracker.h"
#include "explain/notification_classifier.h"
#include "lab/journal/journal.h"
#include "lab/session.h"
#include "prometheus/config/config.h"
#include "promql/ast.h"

namespace halab::pch {

/// See instantiateCoreTemplates().
inline void instantiateLabTemplates(lab::Exercise& exercise, lab::Snapshot& snapshot, lab::LabCommand& command,
    deploy::Deployment& deployment, explain::DeliveryTracker& deliveries)
{
    Result<lab::Exercise> loaded = std::move(exercise);
    Result<deploy::Deployment> read = deployment;
    instantiateValue(snapshot);
    instantiateValue(deployment);
    instantiateContainers(command);
    deliveries = explain::DeliveryTracker();
}

} // namespace halab::pch
