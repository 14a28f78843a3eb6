#pragma once

// The labels of a route, whose values are templates over the alerts of a group.
// Source: Alertmanager 0.34 dispatch/dispatch.go, template/template.go.

#include "alertmanager/notify/templates.h"
#include "host/trace.h"

namespace halab::alertmanager {

/// Renders the templates in context.routeLabels. A label that fails is omitted, and logged unless `log` is nullptr.
Annotations renderRouteLabels(
    const Templates& templates, const MessageContext& context, const Alerts& alerts, Time now, Tracer* log);

} // namespace halab::alertmanager
