#pragma once

// Precompiled header of the layers above the servers: the large types of labs and deployments.

#include "alertmanager/config/config.h"
#include "alertmanager/silence/silence.h"
#include "core.h"
#include "deploy/deployment.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "lab/journal/journal.h"
#include "lab/session.h"
#include "prometheus/config/config.h"
#include "promql/ast.h"
#include "tracking/delivery_tracker.h"
#include "tracking/notification_history.h"

namespace halab::pch {

/// See instantiateCoreTemplates().
inline void instantiateLabTemplates(lab::Exercise& exercise, lab::Snapshot& snapshot, lab::LabCommand& command,
    deploy::Deployment& deployment, tracking::DeliveryTracker& deliveries)
{
    Result<lab::Exercise> loaded = std::move(exercise);
    Result<deploy::Deployment> read = deployment;
    instantiateValue(snapshot);
    instantiateValue(deployment);
    instantiateContainers(command);
    deliveries = tracking::DeliveryTracker();
}

} // namespace halab::pch
