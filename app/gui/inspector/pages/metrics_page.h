#pragma once

#include "gui/inspector/pages/filtered_text_page.h"

namespace halab::app {

class LabAccess;

/// The inspector page with the samples that a server exposes at /metrics.
class MetricsPage : public FilteredTextPage {
    Q_OBJECT

public:
    MetricsPage(LabAccess& lab, QWidget* parent);

    void open(const InspectionTarget& inspected) override;
    void show(const InspectionTarget& inspected) override;

private:
    LabAccess& m_lab;
    quint64 m_generation = 0; ///< Incremented when the node changes, so that stale responses are dropped.
};

} // namespace halab::app
