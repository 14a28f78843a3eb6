#pragma once

#include "gui/session/inspector_page.h"

#include <QMap>

#include <deque>

class QPlainTextEdit;

namespace halab::app {

class LabAccess;

/// The log lines of a node, as its program writes them.
class LogPage : public InspectorPage {
    Q_OBJECT

public:
    LogPage(LabAccess&, QWidget* parent);

    void open(const Inspected& what) override;
    void show(const Inspected& what) override;
    void add(const lab::EventBatch& events) override;
    void clear() override;

    /// Kept a node.
    static constexpr std::size_t linesMax = 500;

private:
    QMap<QString, std::deque<Event>> m_lines; ///< by node
    QPlainTextEdit* m_text;
    EventId m_newest = 0; ///< the last line that is shown; 0 = none
    int m_width = 0; ///< of the text, when it was shown last
    bool m_follows = true; ///< the end was in sight then
};

} // namespace halab::app
