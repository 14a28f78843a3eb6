#pragma once

// The labels of a route, whose values are templates over the alerts of a group.
// Source: Alertmanager 0.34 dispatch/dispatch.go, template/template.go.

#include "alertmanager/notify/templates.h"
#include "host/trace.h"

namespace halab::alertmanager {

/// Renders context.routeLabels, which hold the templates. One that fails is left out, and `log` hears of it.
Annotations renderRouteLabels(
    const Templates& templates, const MessageContext& context, const Alerts& alerts, Time now, Tracer* log);

} // namespace halab::alertmanager
