#pragma once

// The field tables of all formats. The test deploy.fields compares them with the schemas of these formats.

#include "deploy/fields/field_table.h"

namespace halab::deploy::fields {

// The `spec` of the resources of prometheus-operator 0.93.
const FieldTable& prometheusResource();
const FieldTable& alertmanagerResource();
const FieldTable& alertmanagerConfigResource();
const FieldTable& ruleResource();
const FieldTable& monitorResource(); ///< ServiceMonitor and PodMonitor.
const FieldTable& scrapeConfigResource();

// Helm values.
const FieldTable& stackChart(); ///< kube-prometheus-stack 88.5.3.
const FieldTable& prometheusChart(); ///< 29.27.
const FieldTable& alertmanagerChart();

// Containers.
const FieldTable& workloadSpec(); ///< The `spec` of a Deployment, a StatefulSet or a DaemonSet.
const FieldTable& podSpec();
const FieldTable& serverContainer(); ///< The container of a pod that runs the server.
const FieldTable& composeService();

} // namespace halab::deploy::fields
