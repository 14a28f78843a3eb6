#pragma once

#include <QWidget>

class QLineEdit;
class QTextEdit;

namespace halab::app {

/// All terms with their explanations, and a field that searches them.
class GlossaryView : public QWidget {
    Q_OBJECT

public:
    explicit GlossaryView(QWidget* parent = nullptr);
    /// Whoever types letters in this widget, which takes none itself, searches the glossary.
    void searchFrom(QWidget& reader);
    QLineEdit* field() const { return m_field; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void fill(const QString& letters);

    QLineEdit* m_field = nullptr;
    QTextEdit* m_page = nullptr;
};

/// In a window of its own, which can stay open beside the lab.
void showGlossary(QWidget* parent);

} // namespace halab::app
