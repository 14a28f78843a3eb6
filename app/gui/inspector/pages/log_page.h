#pragma once

#include "gui/inspector/pages/filtered_text_page.h"

#include <QMap>

#include <deque>

namespace halab::app {

class LabAccess;

/// The inspector page with a node's log output.
class LogPage : public FilteredTextPage {
    Q_OBJECT

public:
    LogPage(LabAccess&, QWidget* parent);

    void open(const InspectionTarget& inspected) override;
    void show(const InspectionTarget& inspected) override;
    void addEvents(const lab::EventBatch& events) override;
    void clear() override;

    /// The number of lines retained per node.
    static constexpr std::size_t linesMax = 500;

private:
    QMap<QString, std::deque<Event>> m_lines; ///< Log events by node name.
    QString m_shownFilter;
    EventId m_lastShownId = 0; ///< The event ID of the last line shown; 0 if none.
    int m_lastWidth = 0; ///< The viewport width at the last update.
    bool m_followsTail = true; ///< The view is scrolled to the end and follows new lines.
};

} // namespace halab::app
