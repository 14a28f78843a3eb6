#pragma once

#include "gui/session/inspector_page.h"

class QPlainTextEdit;

namespace halab::app {

class LabAccess;

/// The configuration that a running server has loaded, as its API tells it: to be read.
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
    quint64 m_view = 0; ///< an answer for another node is dropped
};

} // namespace halab::app
