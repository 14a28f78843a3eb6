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
    QWidget* toolBar() const { return m_toolBar; }

private:
    void createToolBar(EventsPanel& events);
    void applyTheme();

    SequenceView* m_view;
    QWidget* m_toolBar = nullptr;
    ComboBox* m_filterPresets = nullptr;
    QToolButton* m_zoomInButton = nullptr;
    QToolButton* m_zoomOutButton = nullptr;
    QLabel* m_visibleDurationLabel = nullptr;
};

} // namespace halab::app
