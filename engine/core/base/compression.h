#pragma once

#include "base/result.h"

#include <cstddef>
#include <string>
#include <string_view>

namespace halab {

std::string gzip(std::string_view bytes, int level = 1);
/// The format of zlib, which HTTP calls deflate.
std::string zlibDeflate(std::string_view bytes, int level = 1);

/// Fails with ErrorKind::Limit when the plain text would exceed `bytesMax`.
Result<std::string> gunzip(std::string_view bytes, std::size_t bytesMax);

/// Google's snappy, the block format (not the framed one).
std::string snappy(std::string_view bytes);
/// The same behind what `out` holds already.
void appendSnappy(std::string& out, std::string_view bytes);

/// Fails with ErrorKind::Limit when the length that the block claims exceeds `bytesMax`, before memory is taken.
Result<std::string> unsnappy(std::string_view bytes, std::size_t bytesMax);
/// Into `out`, whose memory is used again.
Status unsnappy(std::string_view bytes, std::size_t bytesMax, std::string& out);

/// Facebook's Zstandard: one frame, appended to what `out` holds already.
void appendZstd(std::string& out, std::string_view bytes);
/// Any number of frames. Fails with ErrorKind::Limit when the plain text would exceed `bytesMax`.
Result<std::string> unzstd(std::string_view bytes, std::size_t bytesMax);
/// Into `out`, whose memory is used again.
Status unzstd(std::string_view bytes, std::size_t bytesMax, std::string& out);

} // namespace halab
