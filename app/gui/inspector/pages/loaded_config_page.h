#pragma once

#include "gui/session/inspector_page.h"

class QPlainTextEdit;

namespace halab::app {

class LabAccess;

/// The read-only inspector page with the configuration that a running server reports through its API.
class LoadedConfigPage : public InspectorPage {
    Q_OBJECT

public:
    LoadedConfigPage(LabAccess& lab, QWidget* parent);

    void open(const InspectionTarget& inspected) override;
    void show(const InspectionTarget& inspected) override;

private:
    void showResponse(int status, const QByteArray& body, bool isPrometheus);

    LabAccess& m_lab;
    QPlainTextEdit* m_text;
    quint64 m_generation = 0; ///< Incremented when the node changes, so that stale responses are dropped.
};

} // namespace halab::app
