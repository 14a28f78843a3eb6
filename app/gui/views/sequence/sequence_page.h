#pragma once

#include <QWidget>

class QLabel;
class QToolButton;

namespace halab::app {

class ComboBox;
class EventsPanel;
class Playhead;
class SequenceView;

/// Hosts the sequence diagram and the controls beside its title: filter presets and zoom. The filter is shared with the
/// events table.
class SequencePage : public QWidget {
    Q_OBJECT

public:
    SequencePage(EventsPanel& events, Playhead& playhead, QWidget* parent = nullptr);

    SequenceView* view() const { return m_view; }
    QWidget* tools() const { return m_tools; }

private:
    void makeTools(EventsPanel& events);
    void applyTheme();

    SequenceView* m_view;
    QWidget* m_tools = nullptr;
    ComboBox* m_presets = nullptr;
    QToolButton* m_closer = nullptr;
    QToolButton* m_wider = nullptr;
    QLabel* m_width = nullptr;
};

} // namespace halab::app
