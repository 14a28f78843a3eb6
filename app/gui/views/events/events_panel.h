#pragma once

#include "exercise/snapshot.h"

#include <QFrame>

#include <optional>

class QLabel;
class QLineEdit;
class QTableView;

namespace halab::app {

class ComboBox;
class EventFilter;
class EventModel;

/// The table of events with its filter; follows the youngest while it is scrolled to the end.
class EventsPanel : public QFrame {
    Q_OBJECT

public:
    explicit EventsPanel(QWidget* parent = nullptr);

    void setStart(Time start);
    void add(const lab::EventBatch& events);
    void clear();
    /// What is shown of them: a choice and a filter. Stands where the panel is put, beside its title.
    QWidget* tools() const { return m_tools; }
    /// Marks the moment of the past that is looked at, or the event by which it was chosen; what came later is muted.
    void showMoment(std::optional<Time> moment, EventId event);
    EventModel* model() const { return m_model; }
    EventFilter* filter() const { return m_filter; }
    QLineEdit* filterField() const { return m_filterField; }
    ComboBox* presets() const { return m_presets; }
    QTableView* table() const { return m_table; }
    /// The chosen rows as text: a line an event, its columns parted by tabs.
    QString chosenRows() const;

Q_SIGNALS:
    void nodeChosen(const QString& node);
    void titleChanged(const QString& title); ///< with the number of events that are shown
    void eventChosen(halab::EventId event);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeTools();
    void fitColumns();
    void updateCount();
    void tellMistake();
    int rowUpTo(Time moment, EventId event) const;

    EventModel* m_model = nullptr;
    EventFilter* m_filter = nullptr;
    QTableView* m_table = nullptr;
    QLineEdit* m_filterField = nullptr;
    ComboBox* m_presets = nullptr;
    QLabel* m_label = nullptr;
    QWidget* m_tools = nullptr;
    QLabel* m_note = nullptr; ///< why there is nothing to see
};

} // namespace halab::app
