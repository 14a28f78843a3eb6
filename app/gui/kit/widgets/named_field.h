#pragma once

#include <QLineEdit>

namespace halab::app {

/// A field that begins with its own name: "until 01:48" says what a bare "01:48" does not. As wide as `widest` needs,
/// with any font.
class NamedField : public QLineEdit {
    Q_OBJECT

public:
    NamedField(const QString& name, const QString& widest, QWidget* parent = nullptr);
    void setName(const QString& name);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void fit();

    QString m_name, m_widest;
};

} // namespace halab::app
