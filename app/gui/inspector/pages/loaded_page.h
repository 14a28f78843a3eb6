#pragma once

#include "gui/session/inspector_page.h"

class QPlainTextEdit;

namespace halab::app {

class LabAccess;

/// The read-only inspector page with the configuration that a running server reports through its API.
class LoadedPage : public InspectorPage {
    Q_OBJECT

public:
    LoadedPage(LabAccess& lab, QWidget* parent);

    void open(const Inspected& what) override;
    void show(const Inspected& what) override;

private:
    void showAnswer(int status, const QByteArray& body, bool isPrometheus);

    LabAccess& m_lab;
    QPlainTextEdit* m_text;
    quint64 m_view = 0; ///< Incremented when the node changes, so that stale responses are dropped.
};

} // namespace halab::app
